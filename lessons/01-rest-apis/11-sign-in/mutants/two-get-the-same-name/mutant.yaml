# Another sign-up can take the name while this one is hashing.
fails: [test_sign_up]
hint: "claim the name in one step"
