title: Models in services
topics: [Model serving, Fallbacks, Anomaly detection, Canary releases]
opening: |
  When will my order arrive? Is this sensor broken? Will this customer come back? Nobody can write down the rules for
  that, but a model can learn them from examples.

  In this part, others have trained the models, with PyTorch and TensorFlow. You put them into services that customers
  can rely on. A model is slow, can be wrong without any error, and becomes worse while nobody touches it. You need no
  mathematics, but you should know how to call other services, and what to do [when they are slow](lesson:timeouts).
