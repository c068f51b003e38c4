using System.Net;
using ActorDist.Course.Tour;
using ActorDist.Harness.Processes;
using ActorDist.Lab.LocalDashboard;
using ActorDist.Lab.Timelines;
using ActorDist.Testing.Http;
using Microsoft.AspNetCore.Builder;
using Xunit;

namespace ActorDist.Lab.Tests;

/// <summary>The lab's dashboard and tour servers must send no cacheable response, and serve no proxy. No node is started.</summary>
public sealed class LabCacheSpec : IDisposable
{
    private readonly TemporaryDirectory _folder = new();
    private readonly ClusterHome _home;
    private readonly int _port = TestPorts.Next();

    public LabCacheSpec()
    {
        _home = new ClusterHome(_folder.Path);
        _home.Save(ClusterSpec.Of(1, "lab", freePorts: true, []));
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task No_route_of_the_dashboard_gives_a_cacheable_answer()
    {
        await using var watch = await TimelineWatch.StartAsync(_home, ClusterRecorder.PollInterval, Cancel);
        using var recorder = new ClusterRecorder(_home.Folder, watch);
        await using var app = DashboardHost.Create(_port, recorder, new ClusterButtons(_home.Folder, Cancel));
        await app.StartAsync(Cancel);

        await WalkAsync(app);
    }

    [Fact]
    public async Task No_route_of_the_tour_gives_a_cacheable_answer()
    {
        await using var director = new Director(_home, _folder["reports"], withClients: false);
        await using var app = await StageHost.StartAsync(_port, director, Cancel);

        await WalkAsync(app);
    }

    [Theory]
    [MemberData(nameof(Outsiders.Signs), MemberType = typeof(Outsiders))]
    public async Task The_dashboard_serves_no_proxy(string sign)
    {
        await using var watch = await TimelineWatch.StartAsync(_home, ClusterRecorder.PollInterval, Cancel);
        using var recorder = new ClusterRecorder(_home.Folder, watch);
        await using var app = DashboardHost.Create(_port, recorder, new ClusterButtons(_home.Folder, Cancel));
        await app.StartAsync(Cancel);
        using var http = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{_port}") };

        // The reads come first, so that a missing guard fails the test before a button starts a process.
        foreach (var request in RouteWalk.RequestsOf(app).OrderBy(request => request.Method != HttpMethod.Get))
        {
            Outsiders.Mark(request, sign);
            using var reply = await http.SendAsync(request, Cancel);
            Assert.True(reply.StatusCode == HttpStatusCode.Forbidden, $"{request.Method} {request.RequestUri}: {reply.StatusCode}");
        }
    }

    private async Task WalkAsync(WebApplication app)
    {
        using var http = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{_port}") };
        var requests = RouteWalk.RequestsOf(app);

        // The buttons would start processes, so make the guard reject them.
        foreach (var request in requests.Where(request => request.Method != HttpMethod.Get))
            request.Headers.Add("Origin", "http://shop.example");

        await RouteWalk.AssertNotCacheableAsync(http, requests);
    }
}
