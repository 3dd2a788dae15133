# shellcheck shell=sh
# Fetches Earshot's libraries and compiles the project, where that is due. The caller defines fail.
: "${home:?}" "${work:?}"

# Runs the build tool in the project's folder, and shows its output only if it fails.
build() {
  what=$1
  shift
  printf 'earshot: %s\n' "$what" >&2
  tool=@tool@
  [ ! -x "$home/@tool@w" ] || tool=./@tool@w
  if ! said=$(cd "$home" && "$tool" "$@" </dev/null 2>&1); then
    printf '%s\n' "$said" >&2
    fail "$what failed, see above; the same by hand, in '$home': $tool $*"
  fi
}

# Whether the jars that were resolved are all still there.
resolved() (
  [ -s "$work/classpath" ] || exit 1
  set -f
  IFS=:
  # shellcheck disable=SC2013 # split at colons
  for jar in $(cat "$work/classpath"); do
    [ -e "$jar" ] || exit 1
  done
)

# The class folders of all modules, as a class path.
classes() {
  (cd "$home" && find . \( -name '.?*' -o -name src \) -prune -o -type d -path '*/@classes@' -prune -print) | sort \
    | while IFS= read -r folder; do
      folder=$home/${folder#./}
      printf '%s\n' "${folder#./}"
    done | paste -s -d : -
}

# Runs find, with these further arguments, on the sources, their folders under src/main, and the build files.
sources() {
  (cd "$home" && find -L . -name '.?*' -prune -o \( -path '*/src/main/*' -o -name pom.xml -o -name '*.gradle' \
    -o -name '*.gradle.kts' -o -name '*.java' ! -path '*/target/*' ! -path '*/build/*' ! -path '*/src/test/*' \) "$@")
}

checksums() {
  sources -type f "$@" -exec cksum {} + | LC_ALL=C sort
}

# Whether a source differs from the last compilation, or is newer: a build by hand may have compiled another version.
changed() {
  [ -e "$work/compiled" ] || return 0
  [ -n "$(sources -newer .earshot/target/compiled -print | head -n 1)" ] || [ "$(checksums)" != "$(cat "$work/compiled")" ]
}

# Maven goes by times, so it would skip a changed source that came with an old one, as by rsync -a.
touch_backdated() {
  [ -s "$work/compiled" ] || return 0
  checksums ! -newer .earshot/target/compiled | grep -vxFf "$work/compiled" | while read -r _ _ file; do
    touch "$home/$file" || fail "'$home/$file' has changed and cannot be touched; the sources must be writable"
  done
}

# Prints a class file that is in two folders of the class path $1.
duplicate() (
  set -f
  IFS=:
  for folder in $1; do
    (cd "$folder" && find . -name '*.class' ! -name '*-info.class')
  done | LC_ALL=C sort | uniq -d | head -n 1
)

# Builds what the command line "$@" needs, and sets classpath to the project's classes.
build_project() {
  resolved || build 'fetching the libraries' @resolve@

  classpath=
  case ${1:--} in
    -* | list | new | completion | certificates) ;;
    *)
      # stale classes would give a verdict on code that is not in the sources
      if changed || [ -z "$(classes)" ]; then
        touch_backdated
        rm -f "$work/compiled"
        # a random name, since containers that share the folder have equal process ids
        compiling=$(mktemp -u "$work/compiling.XXXXXX") || fail "'$work' cannot be written to"
        trap 'rm -f "$compiling"' EXIT
        checksums >"$compiling"
        build 'compiling the project' @compile@
        mv -f "$compiling" "$work/compiled"
      fi
      classpath=$(classes)
      # what a removed module has left would hide the class that was just compiled
      case " $* " in
        *' --classpath'[\ =]*) ;;
        *)
          twice=$(duplicate "$classpath")
          [ -z "$twice" ] \
            || fail "'${twice#./}' is in more than one of '$classpath'; remove the folder that the build does not make, or give --classpath"
          ;;
      esac
      ;;
  esac
}
