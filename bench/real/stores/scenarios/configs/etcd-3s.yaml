heartbeat-interval: 300
election-timeout: 3000
pre-vote: true
