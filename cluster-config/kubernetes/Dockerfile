# Built from the project's folder after ./mvnw -DskipTests package:
#   docker build -f cluster-config/kubernetes/Dockerfile -t tallystick:0.1.0 .
FROM eclipse-temurin:17-jre
RUN useradd --system --uid 10001 --home-dir /var/lib/tallystick tallystick
ADD dist/target/tallystick-0.1.0-SNAPSHOT.tar.gz /opt/
RUN ln -s tallystick-0.1.0-SNAPSHOT /opt/tallystick
USER 10001:10001
ENTRYPOINT ["/opt/tallystick/bin/tallystick"]
