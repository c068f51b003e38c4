using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorDist.Harness.Reports;

/// <summary>A self-contained HTML file with the dashboard's timeline player in it.</summary>
internal static class PlayerPage
{
    /// <summary>The JSON that the player reads. The default encoder escapes angle brackets, so data cannot close its script element.</summary>
    public static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>
    /// The player's scripts, in dependency order. Browsers do not load modules from a local file, so these are concatenated and must not
    /// share top-level names.
    /// </summary>
    private static readonly string[] Modules =
    [
        "render.js", "islands.js", "ring.js", "transport.js", "recording.js", "picture.js", "sequence.js", "models.js", "evidence.js",
        "player.js", "slides.js", "standalone.js",
    ];

    private static readonly string Script = string.Join(
        '\n', Modules.SelectMany(name => Read(name).Split('\n')).Where(line => !line.StartsWith("import ", StringComparison.Ordinal)));

    /// <summary>The assembly that embeds the dashboard's files.</summary>
    public static Assembly Assets => typeof(PlayerPage).Assembly;

    /// <summary>Allows the player's script and nothing from the network.</summary>
    public static string Policy { get; } =
        $"default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(Script)))}'";

    /// <summary>Wraps a body that has an element with the ID <c>player</c> or <c>tour</c>, which shows <paramref name="data"/>.</summary>
    public static string Of(string title, string body, object data) => $"""
        <!DOCTYPE html>
        <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
        <meta http-equiv="Content-Security-Policy" content="{Policy}">
        <title>{Svg.Text(title)}</title><style>{Read("page.css")}{Read("player.css")}</style></head><body>
        {body}
        <script id="data" type="application/json">{JsonSerializer.Serialize(data, Json)}</script>
        <script type="module">{Script}</script>
        </body></html>

        """;

    private static string Read(string name)
    {
        using var reader = new StreamReader(Assets.GetManifestResourceStream($"page/{name}")!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}
