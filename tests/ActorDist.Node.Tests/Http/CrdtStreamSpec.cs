using System.Net.ServerSentEvents;
using ActorDist.Cluster.Crdts;
using ActorDist.Node.Capabilities.Crdts;
using ActorDist.Node.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>A CRDT's change stream over HTTP, for readers that resume after reading from another node.</summary>
public sealed class CrdtStreamSpec : IAsyncLifetime
{
    private readonly LaggingCrdts _crdts = new();
    private WebApplication _app = null!;
    private HttpClient _client = null!;

    private readonly CancellationTokenSource _patience = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);

    private CancellationToken Cancel => _patience.Token;

    public async ValueTask InitializeAsync()
    {
        _patience.CancelAfter(TimeSpan.FromSeconds(20));
        var builder = LoopbackServer.Create(kestrel => kestrel.ListenHttp(LoopbackServer.Free, LoopbackServer.Free));
        builder.Services.AddSingleton<ICrdts>(_crdts);
        _app = builder.Build();
        _app.UseRouting();
        _app.MapCrdtRoutes();
        _client = await _app.StartWithClientAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        _patience.Dispose();
        await _app.DisposeAsync();
    }

    [Fact]
    public async Task A_resumed_stream_shows_no_older_or_repeated_value()
    {
        _crdts.Here = 5;
        var (_, id) = await NextAsync(seen: "");
        (_crdts.Here, _crdts.Majority) = (3, 6);
        Assert.Equal(("message", 6), Shown((await NextAsync(id)).Item));

        // The reader already has 5, so the next message must be the next change.
        (_crdts.Here, _crdts.Majority) = (3, 5);
        var next = NextAsync(id);
        await Eventually.HoldsAsync(() => _crdts.Here == 5, "the node has taken in what a majority has");
        await Eventually.HoldsAsync(
            () =>
            {
                _crdts.Hear(7);
                return next.IsCompleted;
            },
            () => "the next change is shown");

        Assert.Equal(("message", 7), Shown((await next).Item));
    }

    [Fact]
    public async Task A_resumed_stream_warns_that_it_may_be_behind_if_no_majority_answers()
    {
        _crdts.Here = 3;
        using var reply = await _client.GetAsync("v1/crdts/pncounter/likes/changes?after=0123456789abcdef", HttpCompletionOption.ResponseHeadersRead, Cancel);
        await using var items = SseParser.Create(await reply.Content.ReadAsStreamAsync(Cancel)).EnumerateAsync(Cancel).GetAsyncEnumerator(Cancel);
        Assert.True(await items.MoveNextAsync());
        Assert.Equal("behind", items.Current.EventType);
        Assert.Contains("nobody answered", items.Current.Data, StringComparison.Ordinal);
        Assert.True(await items.MoveNextAsync());
        Assert.Equal(("message", 3), Shown(items.Current));
    }

    private async Task<(SseItem<string> Item, string Id)> NextAsync(string seen)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "v1/crdts/pncounter/likes/changes");
        if (seen.Length > 0)
            request.Headers.Add("Last-Event-ID", seen);
        using var reply = await _client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Cancel);
        await foreach (var item in SseParser.Create(await reply.EnsureSuccessStatusCode().Content.ReadAsStreamAsync(Cancel)).EnumerateAsync(Cancel))
            return (item, item.EventId!);
        throw new EndOfStreamException("The stream ended without a word.");
    }

    private static (string Type, int Value) Shown(SseItem<string> item) =>
        (item.EventType, System.Text.Json.JsonDocument.Parse(item.Data).RootElement.GetProperty("value").GetInt32());
}
