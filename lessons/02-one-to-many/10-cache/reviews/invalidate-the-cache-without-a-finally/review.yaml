title: Invalidate the cache without a finally
description: >-
  Deleting the keys first makes `set_price` two plain steps.
verdict: >-
  The change takes a second. A read in that time finds no entry, loads the old price and caches it,
  and nothing deletes it afterwards. Invalidate after the write.
bug:
  lines:
    - '- await cache.invalidate(key_of(item), LIST_KEY)'
    - '+ await cache.invalidate(key_of(item), LIST_KEY)'
  proof:
    - send: raise-the-price
      timeout: 100
    - send: show-the-teapot
    - wait: 2
    - send: show-the-teapot
puzzle:
  id: old-price
  order: 8
  goal: Make it keep showing the old price.
  story: >-
    A teapot costs 45. The catalogue takes 0.5 s to look up a price and 1 s to change one, so orders
    caches prices in Redis for 30 s. A change deletes the cached price, so that nobody sees it again.
  moves:
    Show the teapot: {send: show-the-teapot}
    Twenty customers look at once: {send: twenty-customers}
    Raise the price to 50: {send: raise-the-price}
    Raise it, and hang up after 0.1 s: {send: raise-the-price, timeout: 100}
    Wait 2 s: {wait: 2}
  solution: ['Raise it, and hang up after 0.1 s', Show the teapot]
  hints:
    - What can happen between the two lines of `set_price`?
    - Hanging up does not stop the change, but lets you act while it is under way. Look at the teapot then.
  from: def key_of(
  line: await cache.invalidate(
  explanation: >-
    The cache is emptied before the change. A customer who looks during the change finds no entry,
    loads the old price and caches it, and nothing deletes it afterwards. Invalidate after the write.
