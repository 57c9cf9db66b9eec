# An image for a school's server and its workers. docs/teaching/SCHOOL.md says what goes beside this file.

# A stage of its own keeps the package file and npm's cache out of the image.
FROM node:26-slim AS package
COPY faultline-*.tgz /tmp/
RUN npm install --prefix /opt/faultline /tmp/faultline-*.tgz

FROM node:26-slim

# Lessons that use more Python packages than the sandbox has get them with pip.
RUN apt-get update \
 && apt-get install --yes --no-install-recommends ca-certificates python3 python3-pip \
 && rm -rf /var/lib/apt/lists/*

COPY --from=package /opt/faultline /opt/faultline
RUN ln --symbolic /opt/faultline/node_modules/.bin/faultline /usr/local/bin/faultline \
 && install --directory --owner=node --mode=700 /data

# This is the user node. Kubernetes needs the number to see that it is not root.
USER 1000
# Unpacks the sandbox now, instead of at every start.
RUN faultline pack list

WORKDIR /school
# COPY keeps permissions, and private files can be read only by their owner.
COPY --chown=1000 course course
COPY --chown=1000 withheld withheld

VOLUME /data
EXPOSE 8080
ENTRYPOINT ["faultline"]
CMD ["serve", "course", "--withheld", "withheld", "--data", "/data", "--host", "0.0.0.0"]
