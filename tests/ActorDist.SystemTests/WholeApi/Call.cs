namespace ActorDist.SystemTests.WholeApi;

/// <summary>One HTTP request of a story. Its path and body may use the story's variables.</summary>
internal sealed record Call(string Method, string Path, string? Body = null)
{
    /// <summary>The status that a one-node cluster must answer, so that the story tests what it was written for. Null allows any.</summary>
    public int? Status { get; init; }

    /// <summary>A variable, and the regular expression whose first group takes it from the answer.</summary>
    public (string Name, string Pattern)? Takes { get; init; }

    public bool IsWrite => Method is not "GET";

    public static Call Parse(string line)
    {
        var halves = line.Split(" -> ", 2);
        var words = halves[0].Split(' ', 4);
        var call = new Call(words[1], words[2], words.ElementAtOrDefault(3))
        {
            Status = int.Parse(words[0], System.Globalization.CultureInfo.InvariantCulture),
        };
        if (halves is [_, var taken] && taken.Split(' ', 2) is [var name, var pattern])
            return call with { Takes = (name, pattern) };

        return call;
    }

    public override string ToString() => $"{Method} {Path} {Body}";
}
