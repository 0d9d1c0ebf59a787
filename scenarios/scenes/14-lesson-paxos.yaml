name: Paxos, step by step
description: >-
  How can three servers agree on a value, and keep to it when the server that proposed it crashes halfway? Follow the
  two phases of Paxos, then interrupt them at the worst moment.
duration: 4s
warmup: 0s
runs: 1
seed: 1

# The network is slow, so that messages can be seen. Pre-vote is off, as in "Paxos Made Simple".
topology:
  nodes: 3
  links: {same-rack: {latency: {uniform: 18ms..22ms}}}

services:
  store:
    kind: replicated-store
    consensus: multi-paxos
    options: {electionTimeout: 500ms..1s, heartbeatInterval: 250ms, preVote: false}

lesson:
  - title: Agreeing despite crashes
    highlight: store
    say: >-
      These three servers must agree on a list of writes, although any of them may crash. *Paxos* lets them choose one
      value for each place in the list, called a *slot*, so that the choice can never be undone.

  - title: A proposer picks a ballot
    until: {state: candidate, node: n2, term: 10001}
    highlight: [n2, terms]
    say: >-
      The countdown around n2 ran out first, so n2 is a candidate for *proposer*, the server that suggests values. It
      numbers this attempt with a *ballot*: 1.1 means round 1, and the last digit is n2's own, so no two servers use
      the same ballot.

  - title: "Phase 1: prepare"
    until: {sent: prepare, count: 2}
    wait: 10ms
    highlight: messages
    say: >-
      n2 sends *prepare* to the others, which act as *acceptors*. It asks them: "Promise to ignore all ballots lower than
      mine, and tell me what you have accepted so far."
    predict:
      question: How many promises does n2 need, including its own?
      choices: [One, Two, All three]
      answer: Two
      because: It needs a *majority*. Any two majorities share a server, and all of Paxos rests on that overlap.

  - title: "Phase 1: promise"
    until: {sent: promise, count: 2}
    wait: 8ms
    highlight: [messages, terms]
    say: >-
      n1 and n3 have seen no higher ballot, so they *promise*; each circle shows the highest ballot that it has promised.
      They have accepted nothing yet, so n2 is free to propose any value.

  - title: Give it a value
    until: {state: leader, node: n2}
    wait: 150ms
    highlight: [n2, logs]
    say: >-
      With a majority of promises n2 is the *leader*, and needs no further phase 1 while its ballot is the highest: this
      is Multi-Paxos. Give it a value for the first slot; the rows below the picture will show each server's slots.
    do: {write: x, value: 1, via: n2}

  - title: "Phase 2: accept"
    until: {logged: x=1, node: n2}
    wait: 11ms
    highlight: [messages, logs]
    say: >-
      n2 puts x=1 into the next slot and asks the others to *accept* it. An acceptor does so unless it has promised a
      higher ballot in the meantime.

  - title: The value is chosen
    until: {committed: x=1, node: n2}
    wait: 10ms
    highlight: [n2, logs]
    say: >-
      A value that a majority has accepted is *chosen*, for ever. n2 has just learned this from an answer, so its slot is
      drawn filled; the others stay dashed until n2 tells them.

  - title: Now the hard case
    until: {committed: x=1, count: 3}
    wait: 100ms
    say: All three know that x=1 is chosen. Write a second value, and this time we stop halfway.
    do: {write: x, value: 2, via: n2}

  - title: Crash the leader halfway
    until: {logged: x=2, count: 3}
    wait: 6ms
    highlight: [n2, logs]
    say: All three have accepted x=2, but the answers are still in flight, so no server knows that. Crash n2 before they arrive.
    do: {crash: n2}

  - title: Was it chosen?
    wait: 300ms
    highlight: [logs, timeouts]
    say: n1 and n3 each hold x=2, and neither knows what the other has. Their countdowns are running out.
    predict:
      question: What must the next proposer put into that slot?
      choices: [Any value, Nothing, x=2]
      answer: x=2
      because: The value may have been chosen already, as it was here, and a choice must never be undone.

  - title: Phase 1 again, with a higher ballot
    until: {sent: promise, node: n1}
    wait: 10ms
    highlight: [messages, terms]
    say: >-
      n3 has started round 2. n1's promise shuts out the old ballot for good, and reports: "I have accepted x=2 in ballot
      10001."

  - title: The new leader finishes the job
    until: {state: leader, node: n3, term: 20002}
    wait: 11ms
    highlight: [messages, logs]
    say: >-
      Here is the key rule: for each slot, a proposer must propose the reported value with the highest ballot, if there is
      one. So n3 proposes x=2 again, in its own ballot; its heartbeats only say that it is alive.

  - title: The same value is chosen
    until: {committed: x=2, count: 2}
    wait: 30ms
    highlight: [logs, n2]
    say: x=2 has survived its proposer, because the majority of phase 1 overlapped the majority that had accepted it. Bring n2 back.
    do: {heal: n2}

  - title: All three agree
    until: {committed: x=2, count: 3}
    highlight: logs
    say: >-
      n2 has learned of the higher ballot and of the chosen values. x=2 is there twice because you got no answer from n2
      and sent it again; the servers recognise the repeat, and apply it only once.

  - title: That is Paxos
    say: >-
      Phase 1 finds out what may have been chosen, and phase 2 gets a majority to accept it. Finish the lesson to try
      faults of your own.
