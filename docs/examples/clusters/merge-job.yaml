# Merges the shards of study-job.yaml. The exit code of its pod is the verdict, so it is not tried again.
apiVersion: batch/v1
kind: Job
metadata:
  name: earshot-merge
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: merge
          image: eclipse-temurin:17-jdk
          workingDir: /study
          command: [earshot/bin/earshot, merge, results]
          resources:
            requests: {cpu: "1", memory: 4Gi}
            limits: {memory: 4Gi}
          volumeMounts:
            - {name: study, mountPath: /study}
      volumes:
        - name: study
          persistentVolumeClaim: {claimName: earshot-study}
