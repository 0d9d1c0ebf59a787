# For `fivenines hunt`: this file selects the failure detector. Options that it sets are fixed; the hunt varies the
# other options, sizes, latencies and faults. `fivenines run` simulates the file as it is, without faults.
name: SWIM, hunted
description: >-
  The starting point for `fivenines hunt`: members that monitor each other with SWIM. After all faults have healed, no
  member may mark a reachable member as failed, and all must mark an unreachable one as failed.
duration: 1min
topology: {nodes: 5}
services:
  members: {kind: membership, detector: swim}
