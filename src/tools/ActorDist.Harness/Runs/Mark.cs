using System.Text.Json.Serialization;

namespace ActorDist.Harness.Runs;

/// <summary>One entry of a run's timeline, in seconds. <see cref="MarkKind"/> defines the other fields, and <c>recording.js</c> reads them.</summary>
internal sealed record Mark(
    double At,
    MarkKind Kind,
    string Subject,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Target = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Text = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Detail = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] double? Value = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] double? Until = null)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<SequenceRow>? Rows { get; init; }
}

/// <summary>The meaning of a <see cref="Mark"/>.</summary>
internal enum MarkKind
{
    /// <summary>Subject explains the picture. A run with captions shows them instead of its events.</summary>
    Caption,

    /// <summary>From here on, the player shows Value recorded seconds per second.</summary>
    Pace,

    /// <summary>The process of node Subject is Text: up, paused or dead.</summary>
    Process,

    /// <summary>Node Subject believes that member Target is Text: up, unreachable, removed and so on.</summary>
    Sees,

    /// <summary>Node Subject holds Text, with Detail below it. Value, from 0 to 1, fills a gauge.</summary>
    Holds,

    /// <summary>Node Subject hosts the shards in Text, separated by spaces.</summary>
    Shards,

    /// <summary>Message Text travels from Subject to Target and arrives at Until. Without Until it was lost.</summary>
    Message,

    /// <summary>Series Target of line chart Subject has Value.</summary>
    Point,

    /// <summary>Line chart Subject has a threshold named Text at Value.</summary>
    Threshold,

    /// <summary>Bar Target of bar chart Subject has Value.</summary>
    Bar,

    /// <summary>In list Subject, node Target answered request Text with Detail. Value 1 highlights the reply.</summary>
    Reply,

    /// <summary>Operation Text on store Subject, in lane Target, ended at Until as Detail: ok, stale, failed or unknown.</summary>
    Operation,

    /// <summary>Sequence diagram Subject has Rows, and Detail says what is missing. Value 1 puts it beside the picture instead of below.</summary>
    Sequence,

    /// <summary>The map of consistency models, titled Subject.</summary>
    Models,

    /// <summary>The last frame that the player shows. Only clean-up follows.</summary>
    End,
}
