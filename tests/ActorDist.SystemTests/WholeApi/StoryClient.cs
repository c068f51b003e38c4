using System.Text;
using System.Text.RegularExpressions;

namespace ActorDist.SystemTests.WholeApi;

/// <summary>Plays one story over plain HTTP, and sends every request to another node.</summary>
internal sealed class StoryClient(HttpClient http, Func<Uri> nextNode, Copies copies, CancellationToken cancellation)
{
    public const string NotDone = "503";

    private readonly Dictionary<string, string> _variables = new(StringComparer.Ordinal);
    private readonly List<Request> _writes = [];
    private string? _context;
    private string? _epoch;
    private bool _hasGivenUp;

    private bool SendsLateCopies => copies is Copies.Late or Copies.LateWithGeneratedKeys;

    /// <summary>Returns the comparable answer. After a write that may not be done, the state is unknown and the story ends.</summary>
    public async Task<string> PlayAsync(Call call)
    {
        if (_hasGivenUp)
            return NotDone;

        var (status, body) = call.IsWrite ? await WriteAsync(call) : await ReadAsync(call);
        _hasGivenUp = call.IsWrite && status == 503;
        if (call.Takes is var (name, pattern) && Regex.Match(body, pattern, RegexOptions.None, RealCluster.Deadline) is { Success: true } match)
            _variables[name] = match.Groups[1].Value;
        foreach (var (variable, value) in _variables)
            body = body.Replace($"\"{value}\"", $"\"${variable}\"", StringComparison.Ordinal);
        return ComparableAnswer.Of(status, body);
    }

    private async Task<(int Status, string Body)> ReadAsync(Call call)
    {
        if (SendsLateCopies)
        {
            // The oldest copy arrives last, so that no later one can undo it.
            foreach (var write in Enumerable.Reverse(_writes))
                await SendAsync(write);
        }

        return await SendAsync(new Request(call.Method, Fill(call.Path)!, Body: null, Key: null, Context: null));
    }

    private async Task<(int Status, string Body)> WriteAsync(Call call)
    {
        var write = new Request(call.Method, Fill(call.Path)!, Fill(call.Body), Key: null, _context);
        if (SendsLateCopies)
            write = write with { Key = await NewKeyAsync() };

        var answer = await SendAsync(write);
        if (answer.Status == 428 && write.Key is null)
        {
            write = write with { Key = await NewKeyAsync() };
            answer = await SendAsync(write);
        }

        if (copies is not Copies.None)
            await SendAsync(write);
        _writes.Add(write);
        return answer;
    }

    private async Task<string> NewKeyAsync()
    {
        if (copies is not Copies.LateWithGeneratedKeys)
            return $"{Guid.NewGuid():N}";

        await Eventually.HoldsAsync(async () =>
        {
            if (_epoch is null)
                await SendAsync(new Request("PUT", "/v1/registers/epoch", "", $"actordist-auto..{Guid.NewGuid():N}", Context: null));
            return _epoch is not null;
        });
        return $"actordist-auto.{_epoch}.{Guid.NewGuid():N}";
    }

    private async Task<(int Status, string Body)> SendAsync(Request request)
    {
        using var message = new HttpRequestMessage(new HttpMethod(request.Method), new Uri(nextNode(), request.Path));
        if (request.Body is not null)
            message.Content = new StringContent(request.Body, Encoding.UTF8, "application/json");
        if (request.Key is not null)
            message.Headers.Add("Idempotency-Key", request.Key);
        if (request.Context is not null)
            message.Headers.Add("Quorum-Context", request.Context);

        using var response = await http.SendAsync(message, cancellation);
        if (response.Headers.TryGetValues("Idempotency-Epoch", out var epoch))
            _epoch = epoch.Single();
        if (request.Method is "GET" && response.Headers.TryGetValues("Quorum-Context", out var context))
            _context = context.Single();
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync(cancellation));
    }

    private string? Fill(string? text) =>
        _variables.Aggregate(text, (filled, variable) => filled?.Replace($"${variable.Key}", variable.Value, StringComparison.Ordinal));

    private sealed record Request(string Method, string Path, string? Body, string? Key, string? Context);
}
