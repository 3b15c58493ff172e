# Runs one shard of an mcheck command in each pod of a Kubernetes Indexed Job.
# This manifest has not been run on a cluster.
#
# It needs Kubernetes 1.33 or later (for backoffLimitPerIndex), an image built from mcheck's Dockerfile, and a volume
# claim named mcheck that all pods can write to (ReadWriteMany). When the Job has finished, run
# "merge /data/mcheck-shards" with the same image and volume.
apiVersion: batch/v1
kind: Job
metadata:
  name: mcheck
spec:
  completionMode: Indexed
  completions: 16 # must equal MCHECK_SHARDS
  parallelism: 16
  backoffLimitPerIndex: 3
  template:
    spec:
      restartPolicy: Never
      securityContext:
        fsGroup: 65532 # the image's group
      containers:
        - name: mcheck
          image: mcheck # replace with your image, by digest: all shards must run the same executable
          args: [simulate, raft, --nodes=5, --seeds=1000, --shard=auto, --workers=2, --mem=768MiB]
          env:
            - name: MCHECK_SHARDS
              value: "16"
          resources:
            requests: {cpu: "2", memory: 1Gi}
            limits: {memory: 1Gi} # --mem is three quarters of this
          workingDir: /data
          volumeMounts:
            - {name: work, mountPath: /data}
      volumes:
        - name: work
          persistentVolumeClaim: {claimName: mcheck}
