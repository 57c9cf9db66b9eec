FROM python:3.14-slim
WORKDIR /app
# In Compose, a new volume takes its owner from the folder in the image.
RUN useradd --uid 10001 tickets && mkdir /data && chown tickets /data

COPY pyproject.toml .
RUN pip install --no-cache-dir .
COPY . .

USER 10001
