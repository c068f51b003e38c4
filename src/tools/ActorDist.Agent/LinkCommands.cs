using System.Net.Http.Json;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Commands;
using ActorDist.Harness.Links;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Agent;

/// <summary>Serves <see cref="LinkPalette"/> through the dashboard's process, which reaches every node during a partition too.</summary>
internal sealed class LinkCommands : CommandHandlerActor
{
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromSeconds(30) };

    private readonly string _home;

    public LinkCommands(string home)
        : base(LinkPalette.Definition)
    {
        _home = home;
        Process("heal", _ => Send(HttpMethod.Delete, change: null));
        Process("partition", (_, given) => Send(
            HttpMethod.Post, new LinkChange("partition") { A = given.Required("a").Split(','), B = given.Required("b").Split(',') }));
        foreach (var shape in (string[])["cut", "slow", "mend"])
        {
            Process(shape, (_, given) => Send(HttpMethod.Post, new LinkChange(shape)
            {
                From = given.ArgumentValue("from"),
                To = given.ArgumentValue("to"),
                OneWay = given.Has("one-way"),
                Delay = given.Takes("delay") ? given.Required("delay") : null,
            }));
        }
    }

    private static async Task<CommandResponse> SendAsync(string home, HttpMethod method, LinkChange? change)
    {
        using var request = new HttpRequestMessage(method, $"http://127.0.0.1:{ClusterFile.Read(home).DashboardPort}/v1/faults");
        request.Content = change is null ? null : JsonContent.Create(change);
        using var reply = await Http.SendAsync(request, CancellationToken.None);
        var body = await reply.Content.ReadFromJsonAsync<JsonObject>(CancellationToken.None);
        return reply.IsSuccessStatusCode
            ? new CommandResponse($"{body!["message"]}", data: new { Message = $"{body["message"]}" })
            : new ErroredCommandResponse($"{body!["error"]}");
    }

    private void Send(HttpMethod method, LinkChange? change) => _ = SendAsync(_home, method, change).PipeTo(
        Sender, failure: e => new ErroredCommandResponse($"The dashboard's process did not confirm the change: {e.Message}"));
}
