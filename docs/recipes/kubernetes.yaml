# Fuzzes a million seeds in 100 pods. The image must have Redoscope installed, and all pods write to one volume.
apiVersion: batch/v1
kind: Job
metadata:
  name: redoscope
spec:
  completionMode: Indexed
  completions: 100
  parallelism: 10
  # A restarted pod resumes from its results file.
  backoffLimit: 100
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: redoscope
          image: redoscope
          command: [sh, -c]
          args:
            - |
              number=$((JOB_COMPLETION_INDEX + 1))
              redoscope fuzz --seeds 1..1000000 --workers 1 \
                --shard "$number/100" --results "/results/$number.jsonl"
          resources:
            requests: { cpu: "1", memory: 512Mi }
            limits: { memory: 1Gi }
          volumeMounts:
            - { name: results, mountPath: /results }
      volumes:
        - name: results
          persistentVolumeClaim: { claimName: redoscope }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: redoscope
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: { storage: 1Gi }
