# Opens a channel for each product request, as the till does.
fails: [test_products, test_rest_api, test_deadline]
hint: "Open one channel"
