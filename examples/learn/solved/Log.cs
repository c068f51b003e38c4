using System.Text.Json;
using static Learn.Node;

namespace Learn;

/// <summary>Exercise 5: logs to which every node can add, and which all read in the same order.</summary>
public static class Log
{
    public static void Do(Node node)
    {
        var done = new Dictionary<string, long>();
        node.On("send", async message =>
        {
            var (key, value) = ((string)message["key"]!, (long)message["msg"]!);
            while (true)
            {
                // Compare-and-swap succeeds only if the log is unchanged, so one of two concurrent appends has to retry.
                var log = await FindAsync(key);
                try
                {
                    await node.AskAsync("lin-kv", Say("cas", ("key", key), ("from", log), ("to", (long[])[.. log, value]), ("create_if_not_exists", true)));
                    return Say("send_ok", ("offset", log.Length));
                }
                catch (Refused refused) when (refused.Code == Refused.OtherValue)
                {
                }
            }
        });
        node.On("poll", async message =>
        {
            var found = new Dictionary<string, long[][]>();
            foreach (var (key, first) in message["offsets"].Deserialize<Dictionary<string, int>>()!)
                found[key] = [.. (await FindAsync(key)).Index().Skip(first).Select(entry => new[] { entry.Index, entry.Item })];
            return Say("poll_ok", ("msgs", found));
        });

        // Committed offsets. A consumer may safely resume from an older offset, so they need not be replicated.
        node.On("commit_offsets", message =>
        {
            foreach (var (key, offset) in message["offsets"].Deserialize<Dictionary<string, long>>()!)
                done[key] = offset;
            return Say("commit_offsets_ok");
        });
        node.On("list_committed_offsets", _ => Say("list_committed_offsets_ok", ("offsets", done)));

        async Task<long[]> FindAsync(string key)
        {
            try
            {
                return (await node.AskAsync("lin-kv", Say("read", ("key", key))))["value"].Deserialize<long[]>()!;
            }
            catch (Refused refused) when (refused.Code == Refused.NoSuchKey)
            {
                return [];
            }
        }
    }
}
