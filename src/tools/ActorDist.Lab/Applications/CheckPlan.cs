using System.Text.Json.Serialization;

namespace ActorDist.Lab.Applications;

/// <summary>How to check an application, from <c>check</c> in <c>actordist.json</c> or from the options of the same names.</summary>
internal sealed record CheckPlan
{
    /// <summary>What the writes do: set, register, counter or siblings. The default is set.</summary>
    public string? Model { get; init; }

    /// <summary>The call that changes something, as <c>METHOD /path [body]</c>.</summary>
    public string? Write { get; init; }

    /// <summary>The call that shows the writes, as <c>[METHOD] /path [body]</c>.</summary>
    public string? Read { get; init; }

    /// <summary>The body of the write.</summary>
    [JsonConverter(typeof(JsonAsText.WithStructures))]
    public string? Body { get; init; }

    /// <summary>The headers of both calls, each <c>Name: value</c>.</summary>
    public IReadOnlyList<string> Headers { get; init; } = [];

    /// <summary>The part of a JSON reply that holds the values, such as <c>items.sku</c>. The default is the whole reply.</summary>
    public string? Field { get; init; }

    /// <summary>The text by which a reply shows a write. The default is its value, or else its ID.</summary>
    public string? Expect { get; init; }

    /// <summary>How often a correct reply shows each value. The default is once.</summary>
    public int? Occurrences { get; init; }

    /// <summary>The most writes that one key gets. Lower it if an entity has a limit, or if a read returns only a page.</summary>
    public int? WritesPerKey { get; init; }

    /// <summary>For siblings: the JSON field of a read's reply that a write passes on as <c>{context}</c>.</summary>
    public string? Context { get; init; }

    /// <summary>Whether a write may be sent again with the same ID and value.</summary>
    public bool Retry { get; init; }

    /// <summary>Whether each read of a set or a counter must show every write that was acknowledged before it.</summary>
    public bool Strict { get; init; }

    /// <summary>Whether the majority must keep acknowledging writes during a partition.</summary>
    public bool Available { get; init; }

    /// <summary>The kinds of fault to inject. The default is all that a cluster should survive.</summary>
    public IReadOnlyList<string> Faults { get; init; } = [];

    /// <summary>Fills the gaps from the project's file. Another write and read inherit only its headers and faults.</summary>
    public CheckPlan Over(CheckPlan file)
    {
        var inherited = Write is null || Read is null ? file : new CheckPlan { Headers = file.Headers, Faults = file.Faults };
        return new CheckPlan
        {
            Model = Model ?? inherited.Model,
            Write = Write ?? inherited.Write,
            Read = Read ?? inherited.Read,
            Body = Body ?? inherited.Body,
            Headers = Headers.Count > 0 ? Headers : inherited.Headers,
            Field = Field ?? inherited.Field,
            Expect = Expect ?? inherited.Expect,
            Occurrences = Occurrences ?? inherited.Occurrences,
            WritesPerKey = WritesPerKey ?? inherited.WritesPerKey,
            Context = Context ?? inherited.Context,
            Retry = Retry || inherited.Retry,
            Strict = Strict || inherited.Strict,
            Available = Available || inherited.Available,
            Faults = Faults.Count > 0 ? Faults : inherited.Faults,
        };
    }
}
