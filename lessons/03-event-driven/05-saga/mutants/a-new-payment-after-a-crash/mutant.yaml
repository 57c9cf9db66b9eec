# Gives each payment its own ID, and remembers it only in memory.
fails:
  [
    test_refused,
    test_crash,
    test_crash_while_undoing,
    test_decided,
    test_several
  ]
hint: "The customer has paid twice."
