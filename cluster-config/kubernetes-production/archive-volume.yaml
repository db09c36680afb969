# A JSON patch, since a merge would replace the claim of the data. An existing StatefulSet cannot gain a claim: see
# docs/operate/kubernetes.md.
- op: add
  path: /spec/volumeClaimTemplates/-
  value:
    metadata:
      name: archive
    spec:
      # Choose other disks than the data's:
      # storageClassName: backup
      accessModes: ["ReadWriteOnce"]
      resources:
        requests:
          # Each pack takes an inode. With ext4's default of one for 16 KiB, 50Gi last a year; see docs/operate/sizing.md.
          storage: 250Gi
