using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Node.Page;

namespace ActorDist.Harness.Reports;

/// <summary>The self-contained HTML files that the tools write.</summary>
internal static class PlayerPage
{
    /// <summary>The JSON that the player reads. The default encoder escapes angle brackets, so data cannot close its script element.</summary>
    public static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    private static readonly StandalonePage Page = new(Assets);

    /// <summary>The assembly that embeds the dashboard's files.</summary>
    public static Assembly Assets => typeof(PlayerPage).Assembly;

    /// <summary>Wraps a body that has an element with the ID <c>player</c> or <c>tour</c>, which shows <paramref name="data"/>.</summary>
    public static string Of(string title, string body, object data) =>
        Page.Of(title, "standalone.js", ["page.css", "player.css"], JsonSerializer.Serialize(data, Json), $"<body>{body}");

    /// <summary>The dashboard, replaying a run. If the run is null, the browser fills it in.</summary>
    public static string SavedRun(object? run) => Page.SavedRun(JsonSerializer.Serialize(run, Json));
}
