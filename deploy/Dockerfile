# docker build -f deploy/Dockerfile -t actordist:local --build-arg VERSION=0.1.$(git rev-list --count HEAD) .
FROM mcr.microsoft.com/dotnet/sdk:10.0 AS build
ARG VERSION=0.1.0
WORKDIR /source
COPY . .
RUN dotnet publish src/ActorDist.Node -c Release -p:Version=$VERSION -o /app/node \
    && dotnet publish src/ActorDist.Pbm -c Release -p:Version=$VERSION -o /app/pbm

FROM mcr.microsoft.com/dotnet/aspnet:10.0
COPY --from=build /app /opt
RUN ln -s /opt/node/actordist /opt/pbm/pbm /usr/local/bin/ \
    && install -d -o app -g app -m 0700 /var/lib/actordist
USER app
VOLUME /var/lib/actordist
EXPOSE 4053 4054 4055 8081 9081 9110
# The settings are those of `actordist init --data /var/lib/actordist`, mounted at /etc/actordist. SIGTERM lets the node leave.
STOPSIGNAL SIGTERM
ENTRYPOINT ["actordist"]
CMD ["--config", "/etc/actordist/node.conf"]
