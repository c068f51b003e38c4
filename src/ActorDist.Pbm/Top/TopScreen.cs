using System.Globalization;
using System.Text.Json;
using ActorDist.Pbm.CommandLine;
using ActorDist.Pbm.Protocol;
using Spectre.Console;

namespace ActorDist.Pbm.Top;

/// <summary><c>pbm top</c>: renders the output of <c>overview tail</c> as a live table until Ctrl+C.</summary>
internal sealed class TopScreen
{
    /// <summary>The node command that supplies the data.</summary>
    public static readonly IReadOnlyList<string> Words = ["overview", "tail"];

    private const int WidthWithBorders = 100;

    private readonly Dictionary<string, (double At, long Answered)> _before = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _known = new(StringComparer.Ordinal);

    /// <returns>An <see cref="ExitCode"/>.</returns>
    /// <exception cref="CannotConnectException">The node cannot be reached, or was lost.</exception>
    public static async Task<int> RunAsync(Session session, PbmConnection connection, Invocation invocation, CancellationToken cancel)
    {
        var screen = new TopScreen();
        var failure = "";
        try
        {
            await AnsiConsole.Live(new Markup($"Asking {Markup.Escape(connection.Address.ToString())} ...")).AutoClear(enabled: true).StartAsync(async live =>
            {
                await foreach (var response in session.FollowAsync(connection, invocation, cancel, next => connection = next))
                {
                    if (response.Error == true)
                        failure = response.Msg ?? "the command failed";
                    else if (response.Data is { } data)
                        live.UpdateTarget(Fit(screen.Draw(data, connection.Hello.Node ?? connection.Address.ToString())));
                }
            });
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            return ExitCode.Ok;
        }

        if (failure.Length == 0)
            return ExitCode.Ok;
        session.Errors.WriteLine($"error: {failure}");
        return ExitCode.CommandError;
    }

    /// <summary>Renders one snapshot.</summary>
    internal Table Draw(JsonElement look, string witness)
    {
        var time = look.GetProperty("time").GetDateTimeOffset();
        var table = new Table().Border(TableBorder.Rounded).Title(Markup.Escape($"{time:HH:mm:ss}Z, as seen by {witness}; Ctrl+C exits"));
        foreach (var column in (string[])["node", "status", "shards", "entities", "under way", "req/s", "worst phi", "cannot reach", "memory", "up for"])
            table.AddColumn(column.Replace(' ', '\n'));
        var reports = look.GetProperty("nodes").EnumerateArray()
            .ToDictionary(node => $"{node.GetProperty("node")}", StringComparer.Ordinal);
        var members = Names(look, "members");
        _known.UnionWith([.. reports.Keys, .. Names(look, "replicas") ?? []]);
        foreach (var name in _known)
        {
            var status = members?.Contains(name, StringComparer.Ordinal) == false ? "[red]removed[/]" : "no report";
            var cells = reports.TryGetValue(name, out var node) ? Row(node, time) : [Markup.Escape(name), status];
            table.AddRow([.. cells.Select(cell => new Markup(cell))]);
        }

        return table;
    }

    private static Table Fit(Table table) => AnsiConsole.Profile.Width < WidthWithBorders ? table.NoBorder() : table;

    /// <summary>Null if the node is too old to send this list.</summary>
    private static string[]? Names(JsonElement look, string list) =>
        look.TryGetProperty(list, out var names) ? [.. names.EnumerateArray().Select(name => name.ToString())] : null;

    private IEnumerable<string> Row(JsonElement node, DateTimeOffset time)
    {
        var name = node.GetProperty("node").GetString()!;
        var age = node.GetProperty("ageMs").GetDouble();
        var at = time.ToUnixTimeMilliseconds() - age;
        var answered = node.GetProperty("requestsAnswered").GetInt64();
        var rate = _before.TryGetValue(name, out var before) && at > before.At && answered >= before.Answered
            ? (answered - before.Answered) * 1000 / (at - before.At)
            : 0;
        if (!_before.ContainsKey(name) || at > before.At)
            _before[name] = (at, answered);
        var phi = node.GetProperty("worstPhi") is { ValueKind: JsonValueKind.Number } number ? number.GetDouble() : 0;
        var unreachable = string.Join(' ', node.GetProperty("unreachable").EnumerateArray().Select(other => other.GetString()));
        return
        [
            Markup.Escape(name),
            age > 3000 ? "[red]silent[/]" : Markup.Escape(node.GetProperty("status").GetString()!),
            Number(node, "shards"),
            Number(node, "entities"),
            Number(node, "requestsUnderWay"),
            rate.ToString("0", CultureInfo.InvariantCulture),
            phi >= 4 ? $"[red]{Text(phi)}[/]" : Text(phi),
            unreachable.Length > 0 ? $"[red]{Markup.Escape(unreachable)}[/]" : "",
            $"{node.GetProperty("memoryBytes").GetInt64() / 1024 / 1024} MiB",
            TimeSpan.FromSeconds((long)node.GetProperty("uptimeSeconds").GetDouble()).ToString("c", CultureInfo.InvariantCulture),
        ];

        static string Text(double value) => value.ToString("0.0", CultureInfo.InvariantCulture);
    }

    private static string Number(JsonElement node, string name) => node.GetProperty(name).GetInt64().ToString(CultureInfo.InvariantCulture);
}
