name: "A school"
url: "https://school.example/badges"
