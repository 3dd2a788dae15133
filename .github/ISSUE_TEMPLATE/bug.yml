name: Bug report
description: A wrong verdict, an internal error, or anything else that contradicts the manual.
body:
  - type: markdown
    attributes:
      value: >-
        This report is public. Attach no keys or passwords, and remember that journals and logs hold your data.
        For a vulnerability, follow SECURITY.md instead.
  - type: dropdown
    id: kind
    attributes:
      label: What went wrong?
      options:
        - A wrong verdict, such as PROVED for a false claim
        - An internal error (exit code 4)
        - A group lost data, disagreed or stopped
        - A wrong figure in a study
        - Something else
    validations:
      required: true
  - type: textarea
    id: output
    attributes:
      label: The command and its whole output
      description: Include stderr, with the stack trace and the seed.
      render: text
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What did you expect?
  - type: textarea
    id: versions
    attributes:
      label: Versions
      description: The output of `earshot --version` and `java -version`, and your operating system.
      render: text
    validations:
      required: true
  - type: textarea
    id: files
    attributes:
      label: Files
      description: |
        Attach a zip file with the algorithm's source, unless it is from the catalogue, and:
        - for a verification, any lemma file, and the file of `earshot verify --no-cache --attempts FILE`
        - for a counterexample or a simulated run, its `.itf.json` file
        - for a study, its YAML file, its delay files, `experiment.txt` and `runs.csv`
        - for a deployed group, the group file without passwords, and each member's output; keep the members' folders
