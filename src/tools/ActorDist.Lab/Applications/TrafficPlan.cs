using System.Text.Json.Serialization;

namespace ActorDist.Lab.Applications;

/// <summary>The requests to send to an application, from <c>actordist.json</c> or the options of <c>cluster traffic</c>.</summary>
internal sealed record TrafficPlan
{
    /// <summary>The steps of one request, each <c>[METHOD] /path [body]</c>.</summary>
    public IReadOnlyList<string> Routes { get; init; } = [];

    /// <summary>The body of the routes that have none, except GET and HEAD.</summary>
    [JsonConverter(typeof(JsonAsText.WithStructures))]
    public string? Body { get; init; }

    /// <summary>Each <c>Name: value</c>.</summary>
    public IReadOnlyList<string> Headers { get; init; } = [];

    /// <summary>Whether a step that gets no answer or a server error is sent again, to the next node.</summary>
    public bool Retry { get; init; }

    /// <summary>Text that the answer to the last step must contain.</summary>
    public string? Expect { get; init; }

    /// <summary>A path that is read from every node each second.</summary>
    public string? Watch { get; init; }

    /// <summary>Fills the gaps from the project's file. Its body, retry and expectation apply only to its own routes.</summary>
    public TrafficPlan Over(TrafficPlan file)
    {
        var own = Routes.Count > 0 ? new TrafficPlan { Routes = Routes, Headers = file.Headers, Watch = file.Watch } : file;
        return new TrafficPlan
        {
            Routes = own.Routes,
            Body = Body ?? own.Body,
            Headers = Headers.Count > 0 ? Headers : own.Headers,
            Retry = Retry || own.Retry,
            Expect = Expect ?? own.Expect,
            Watch = Watch ?? own.Watch,
        };
    }
}
