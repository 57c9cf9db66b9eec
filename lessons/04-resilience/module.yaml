title: Resilience
topics: [Timeouts, Retries, Circuit breakers, Chaos experiments]
opening: |
  Something is always broken: a slow database, a cable, a service that somebody has just updated. The shop has to sell
  teapots all the same.

  In this part, you break things on purpose. You learn to give up in time, to try again without doing damage, and to say
  no to some customers so that the others are served. Each of these helps against one kind of failure, and makes another
  one worse. So you measure what the customers get, with and without it.
