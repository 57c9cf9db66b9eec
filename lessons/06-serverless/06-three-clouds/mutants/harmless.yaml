harmless:
  - why: The text sets no deadline. If the shop hangs, the platform ends the request with an error status.
    mutants:
      - 'postage/postage.py weigh | with urlopen(f"{SHOP}/products/{item}", timeout=5) as response: | no timeout'
      - 'postage/postage.py weigh | with urlopen(f"{SHOP}/products/{item}", timeout=5) as response: | 6 instead of 5'
      - 'postage/postage.py weigh | with urlopen(f"{SHOP}/products/{item}", timeout=5) as response: | without timeout'
