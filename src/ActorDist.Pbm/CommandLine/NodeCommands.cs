namespace ActorDist.Pbm.CommandLine;

/// <summary>The built-in commands whose meaning depends on the node that receives them.</summary>
internal static class NodeCommands
{
    /// <summary>Whether the command changes that node, or uses a file on its disk.</summary>
    public static bool ActsOnNode(IReadOnlyList<string> words) => words switch
    {
        ["cluster", "leave" or "down", ..] => !words.Any(IsAddressSwitch),
        ["cluster", "join", ..] or ["log", "level", _, ..] => true,
        ["backup", "restore" or "upload" or "download" or "delete", ..] => true,
        _ => false,
    };

    public static bool DescribesNode(IReadOnlyList<string> words) => words is ["actor" or "log" or "phi" or "system", ..]
        or ["cluster", "status", ..] or ["backup", "list", ..];

    public static bool IsAddressSwitch(string word) => word is "-a" or "-A" or "--address";
}
