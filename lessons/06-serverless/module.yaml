title: Serverless
topics: [AWS Lambda, Google Cloud, Azure, Cold starts, Cost]
opening: |
  A service needs a machine that runs all day, even if customers only come in the evening. A *function* runs only when
  there is something to do, and you pay by the millisecond.

  In this part, you move pieces of the shop to AWS Lambda, and in the end to Google Cloud and Azure. Functions forget,
  start slowly, and may do their work twice. And they can become expensive. You will see each of these happen, on clouds
  that run in your browser and send no bill.
