using System.Text.Json;
using static Learn.Node;

namespace Learn;

/// <summary>Exercise 5: logs to which every node can add, and which all read in the same order.</summary>
public static class Log
{
    public static void Do(Node node)
    {
        var logs = new Dictionary<string, List<long>>();
        var done = new Dictionary<string, long>();
        node.On("send", message =>
        {
            var log = Find((string)message["key"]!);
            log.Add((long)message["msg"]!);
            return Say("send_ok", ("offset", log.Count - 1));
        });
        node.On("poll", message =>
        {
            var found = new Dictionary<string, long[][]>();
            foreach (var (key, first) in message["offsets"].Deserialize<Dictionary<string, int>>()!)
                found[key] = [.. Find(key).Index().Skip(first).Select(entry => new[] { entry.Index, entry.Item })];
            return Say("poll_ok", ("msgs", found));
        });

        // Committed offsets, from which consumers resume.
        node.On("commit_offsets", message =>
        {
            foreach (var (key, offset) in message["offsets"].Deserialize<Dictionary<string, long>>()!)
                done[key] = offset;
            return Say("commit_offsets_ok");
        });
        node.On("list_committed_offsets", _ => Say("list_committed_offsets_ok", ("offsets", done)));

        List<long> Find(string key) => logs.TryGetValue(key, out var log) ? log : logs[key] = [];
    }
}
