using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Yarp.ReverseProxy.Forwarder;

namespace ActorDist.Lab.Web;

/// <summary>A web server on loopback, closed to other sites, that forwards the routes it does not have to a cluster's nodes.</summary>
internal static class ClusterProxy
{
    public static WebApplication Create(int port, Func<Scene> scene)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ApplicationName = "actordist-stage" });
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.ListenLocalhost(port));
        builder.Services.AddRoutingCore();
        builder.Services.AddHttpForwarder();
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(1));
        builder.Services.AddSingleton(services => new NodeProxy(services.GetRequiredService<IHttpForwarder>(), scene));
        var app = builder.Build();
        app.UseCacheDefault();
        app.UseLocalGuard();
        if (LabCredentials.UserToken is { } token)
            app.UseOwnRouteGuard(token);
        app.UseWebSockets();
        app.UseRouting();
        var nodes = app.Services.GetRequiredService<NodeProxy>();
        app.Map("/stage/nodes/{name}/http/{**path}", http => nodes.ToAsync(http, (string)http.Request.RouteValues["name"]!));
        app.MapFallback("{**path}", nodes.ToAnyAsync);
        return app;
    }
}
