# One pod for each of 16 shards of study.yaml; docs/measure/clusters.md says what the volume holds.
apiVersion: batch/v1
kind: Job
metadata:
  name: earshot-study
spec:
  completionMode: Indexed
  completions: 16
  parallelism: 8
  backoffLimit: 16
  podFailurePolicy:
    rules:
      # an eviction is no failure of the shard
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
            status: "True"
      # bad input stays bad
      - action: FailJob
        onExitCodes:
          operator: In
          values: [3]
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: shard
          image: eclipse-temurin:17-jdk
          workingDir: /study
          command:
            - sh
            - -c
            - |
              # the shell is process 1, and has to pass the pod's SIGTERM on
              trap 'kill $!; wait; exit 143' TERM
              earshot/bin/earshot experiment study.yaml --out results --shard "$JOB_COMPLETION_INDEX/16" --threads 2 &
              wait $!
              status=$?
              # 1 means that the shard is complete and has a counterexample, which the merge reports
              [ "$status" -eq 1 ] || exit "$status"
          resources:
            requests: {cpu: "2", memory: 4Gi}
            limits: {memory: 4Gi}
          volumeMounts:
            - {name: study, mountPath: /study}
      volumes:
        - name: study
          persistentVolumeClaim: {claimName: earshot-study}
