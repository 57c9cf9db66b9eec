# Binary data raises another error than invalid JSON: the message is neither acknowledged nor moved.
fails: [test_poison]
hint: If the bytes are no text
