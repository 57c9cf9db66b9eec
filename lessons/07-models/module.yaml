title: Models in services
topics: [Model serving, Canaries, Training, Language models, Retrieval]
opening: |
  When will my order arrive? Is this sensor broken? Will this customer come back? Questions like these are hard to
  answer with hand-written rules, but a machine-learning model can learn the answers from examples.

  A model is an awkward dependency: it is slow, it can be wrong without raising an error, and it gets worse even when
  nobody touches it. At first, your colleagues supply the models, and you put them into services that customers can rely
  on. Then you train and export one yourself, in PyTorch or TensorFlow.

  The last four lessons call a language model. You will stream its answers, keep it within a budget of tokens, give it
  tools safely, and let it answer from your own documents. You need no mathematics, but you should know how to call other
  services, and what to do [when they are slow](lesson:timeouts).
