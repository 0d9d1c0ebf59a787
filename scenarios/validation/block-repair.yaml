name: A chunkserver of GFS dies
description: >-
  A data server with about 15,000 blocks and 600 GB dies in a cluster of 227. At most 91 copies of 6.25 MB/s run at a time, as in
  section 6.2.5 of the GFS paper. Repair begins when the server has been silent for 10 min 30 s, as in HDFS.
duration: 1h
runs: 1

services:
  files:
    kind: file-system
    instances: 227
    blocks: 1135000
    blockSize: 40MB
    repair: {bandwidth: 568.75MB/s, copyRate: 6.25MB/s}

faults:
  - {wipe: files-100, at: 0s}
