# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-boss-reads-along
title: The Boss Reads Along
act: 3
number: 10
story: >
  First you take your boss off your friends list, then you post. Lists and posts live on separate machines, and each is
  replicated overseas immediately and in order.

cluster:
  regions: {us: {nodes: us-lists us-posts, clients: 8/s}, eu: {nodes: eu-door eu-lists eu-posts, clients: 8/s}}
  rtt: {inside: 2ms, us~eu: 80ms}
  shards: {acl: [us-lists, eu-lists], posts: [us-posts, eu-posts]}
strategies:
  as-it-comes: {is: quorum, n: 2, r: 1, w: 1}
  cause-first: {is: causal}
workload: {kind: feed, users: 2, hot: 90%, own: on, read: 64%, post: 18%, set-acl: 18%}
deadline: 500ms
duration: 20s
seed: OWL
score: {model: causal, uptime: 50%, truth: 50%}
hints:
  - >
    The post and the list cross the ocean separately. Which of them do you need to delay?

chair:
  claim: No one sees a post without the list change that preceded it.
  breaks: [leak]
  words:
    pause: {price: 1, is: {pause: X, for: 6s}}
    cut: {price: 2, is: {cut: X | *}}
    slow-way: {price: 1, is: {link: us -> X, delay: 1500ms}}
  par: 1
  script:
    - {at: 3s, link: us -> eu-lists, delay: 1500ms}
  obvious:
    slow posts: [{at: 3s, link: us -> eu-posts, delay: 1500ms}]
  remedy: cause-first
  afterwards: >
    Two truths in the wrong order make a lie.
