using System.Text.Json;
using System.Text.RegularExpressions;

namespace ActorDist.Lab.AppInit;

/// <summary>A write, and a read that probably shows it, with the placeholders of a check.</summary>
/// <param name="Model">set, register or counter.</param>
/// <param name="Write">As <c>METHOD /path</c>.</param>
/// <param name="Body">JSON, except that a placeholder for a number has no quotes. Null if the write has none.</param>
/// <param name="Read">As <c>GET /path</c>.</param>
internal sealed partial record CheckGuess(string Model, string Write, string? Body, string Read)
{
    private const RegexOptions Words = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;

    /// <summary>The likeliest pair, or null if no write has a read above it and an input for a value.</summary>
    public static CheckGuess? From(IReadOnlyList<AppEndpoint> endpoints)
    {
        var pairs = from write in endpoints
                    where write.Method is not "GET"
                    from read in endpoints
                    where read.Method is "GET" && IsAbove(read, write)
                    let guess = Of(write, read)
                    where guess is not null
                    orderby read.Inputs.Any(input => input.Place == InputPlace.Path) descending,
                        guess.Model is "set" descending,
                        read.Segments.Length descending
                    select guess;
        return pairs.FirstOrDefault();
    }

    private static bool IsParameter(string segment) => segment.StartsWith('{');

    /// <summary>As <c>/carts/{id}</c> is above <c>/carts/{cart}/items</c>. It may also be the same path.</summary>
    private static bool IsAbove(AppEndpoint read, AppEndpoint write) =>
        read.Segments.Length > 0 && read.Segments.Length <= write.Segments.Length && read.Segments.Zip(write.Segments).All(pair =>
            IsParameter(pair.First) ? IsParameter(pair.Second) : pair.First.Equals(pair.Second, StringComparison.OrdinalIgnoreCase));

    private static CheckGuess? Of(AppEndpoint write, AppEndpoint read)
    {
        var keySegments = write.Segments[..read.Segments.Length];
        var keys = write.Inputs.Where(input => Array.Exists(keySegments, segment => IsNamed(segment, input))).ToList();
        var free = write.Inputs.Except(keys).Where(input => input.Kind != InputKind.Boolean && !IsRequestId(input)).ToList();
        var isCounter = write.Method is "POST" && Counting().IsMatch(write.Segments.LastOrDefault(each => !IsParameter(each)) ?? "");
        var carrier = free.Where(input => !isCounter || input.Kind == InputKind.Number)
            .OrderByDescending(input => input.Place == InputPlace.Path)
            .ThenBy(input => input.Kind)
            .FirstOrDefault();
        if (carrier is null && !isCounter)
            return null;

        var fields = write.Inputs.Where(input => input.Place == InputPlace.Body).Select(FieldOf).ToList();
        var body = fields.Count == 0 ? null : $"{{ {string.Join(", ", fields)} }}";
        return new CheckGuess(ModelOf(), CallOf(write, ValueOf), body, CallOf(read, KeyOf));

        string ModelOf()
        {
            if (isCounter)
                return "counter";

            // A call to an entity's own path replaces it, and a call to a collection adds to it.
            var isSamePath = write.Segments.Length == read.Segments.Length;
            return isSamePath && write.Method is not "POST" ? "register" : "set";
        }

        string ValueOf(EndpointInput input) => input switch
        {
            _ when keys.Contains(input) => KeyOf(input),
            { Kind: InputKind.Guid } => "{id}",
            _ when input == carrier => "{value}",
            _ when IsRequestId(input) => "{id}",
            { Kind: InputKind.Boolean } => "true",
            { Kind: InputKind.Number } => "1",
            _ => "test",
        };

        string FieldOf(EndpointInput input)
        {
            var value = input.Kind is InputKind.Text or InputKind.Guid ? $"\"{ValueOf(input)}\"" : ValueOf(input);
            return $"{JsonSerializer.Serialize(input.Name)}: {value}";
        }
    }

    private static string KeyOf(EndpointInput input) => input.Kind == InputKind.Guid ? "{guid}" : "{key}";

    private static bool IsRequestId(EndpointInput input) => input.Kind != InputKind.Number && RequestId().IsMatch(input.Name);

    private static string CallOf(AppEndpoint endpoint, Func<EndpointInput, string> valueOf)
    {
        var inPath = endpoint.Inputs.Where(input => input.Place == InputPlace.Path).ToList();
        var segments = endpoint.Segments.Select(
            segment => inPath.Find(each => IsNamed(segment, each)) is { } input ? valueOf(input) : segment);
        var query = endpoint.Inputs.Where(input => input.Place == InputPlace.Query).Select(input => $"{input.Name}={valueOf(input)}");
        return $"{endpoint.Method} /{string.Join('/', segments)}?{string.Join('&', query)}".TrimEnd('?');
    }

    private static bool IsNamed(string segment, EndpointInput input) =>
        segment.Equals($"{{{input.Name}}}", StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex("^(inc|incr|increments?|deposits?|credit|counters?|votes?|likes?)$", Words, 10_000)]
    private static partial Regex Counting();

    [GeneratedRegex("^(request|command|message|operation|correlation|idempotency)[_-]?(id|key)$", Words, 10_000)]
    private static partial Regex RequestId();
}
