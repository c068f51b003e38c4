using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>Writes a command as a line that the user can paste into a shell.</summary>
internal static class ResendLine
{
    /// <summary>If the connection's node failed, the line names another one.</summary>
    public static string Of(PbmConnection connection, IReadOnlyList<string> command, bool hasNodeFailed)
    {
        // Behind a tunnel, another node's address may lead to another cluster.
        var mayMove = hasNodeFailed && (connection.UsesTls || ExpectedCluster.Of(connection).WasReachedDirectly());
        var other = connection.Hello.Nodes?.FirstOrDefault(node =>
            mayMove && node.Pbm.Length > 0 && !string.Equals(node.Name, connection.Hello.Node, StringComparison.Ordinal));
        var program = Environment.GetEnvironmentVariable("PBM_COMMAND") is { Length: > 0 } invoked ? invoked : "pbm";
        string[] line = [program, other?.Pbm ?? connection.Address.ToString(), .. command];
        return string.Join(' ', line.Select(ShellWord));
    }

    private static string ShellWord(string word) => word.Length > 0 && word.All(c => char.IsAsciiLetterOrDigit(c) || "-_./:".Contains(c))
        ? word
        : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";
}
