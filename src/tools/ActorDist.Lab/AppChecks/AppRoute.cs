using System.Globalization;
using System.Text.RegularExpressions;
using ActorDist.Harness.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.AppChecks;

/// <summary>One HTTP call to an application. Its path and body may have placeholders.</summary>
internal sealed partial record AppRoute(HttpMethod Method, string Path, string? Body)
{
    /// <summary>How many values <c>{key}</c> takes.</summary>
    public const int Keys = 20;

    private static readonly string[] Methods = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"];

    public bool IsRead => Method == HttpMethod.Get || Method == HttpMethod.Head;

    /// <summary>A query may hold credentials, so reports show only this.</summary>
    public string WithoutQuery => $"{Method} {Path.Split('?')[0]}";

    /// <summary>Reads <c>[METHOD] /path [body]</c>.</summary>
    /// <exception cref="ClusterException">The text has another form.</exception>
    public static AppRoute Parse(string text, string? defaultBody = null)
    {
        var match = Form().Match(text.Trim());
        var method = match.Groups["method"].Success ? match.Groups["method"].Value.ToUpperInvariant() : "GET";
        if (!match.Success || !Methods.Contains(method, StringComparer.Ordinal))
        {
            throw new ClusterException(
                $"'{text}' is not a route. Give a method, a path without a host, and optionally a body, as in \"PUT /orders/{{id}}\".");
        }

        var body = match.Groups["body"].Success ? match.Groups["body"].Value : null;
        var isRead = method is "GET" or "HEAD";
        if (isRead && body is not null)
            throw new ClusterException($"'{text}' has a body, but is a {method}. Name another method, or write a space as %20.");
        return new AppRoute(new HttpMethod(method), match.Groups["path"].Value, isRead ? null : body ?? defaultBody);
    }

    /// <summary>The placeholders of request number 1, 2, 3 ... of a run.</summary>
    public static Dictionary<string, string> ValuesOf(string run, int number) => new(StringComparer.Ordinal)
    {
        ["id"] = string.Create(CultureInfo.InvariantCulture, $"{run}-{number}"),
        ["n"] = number.ToString(CultureInfo.InvariantCulture),
        ["key"] = (number % Keys).ToString(CultureInfo.InvariantCulture),
    };

    /// <exception cref="ClusterException">A placeholder is unknown.</exception>
    public AppRoute Fill(IReadOnlyDictionary<string, string> values) =>
        new(Method, Placeholders.Fill(Path, values), Body is null ? null : Placeholders.Fill(Body, values));

    public override string ToString() => $"{Method} {Path}";

    [GeneratedRegex(@"^(?:(?<method>[A-Za-z]+)\s+)?(?<path>/\S*)(?:\s+(?<body>.+))?$", RegexOptions.Singleline, 10_000)]
    private static partial Regex Form();
}
