using System.Text.Json;
using static Learn.Node;

namespace Learn;

/// <summary>Exercise 4: a counter that every node can add to.</summary>
public static class Counter
{
    public static void Do(Node node)
    {
        // One entry per node: its number of additions and their sum. Each node changes only its own entry, so the version with more
        // additions is always the newer one.
        var lines = new Dictionary<string, long[]>();
        node.On("add", message =>
        {
            var (changes, sum) = lines.TryGetValue(node.Name, out var own) ? (own[0], own[1]) : (0, 0);
            lines[node.Name] = [changes + 1, sum + (long)message["delta"]!];
            return Say("add_ok");
        });
        node.On("read", _ => Say("read_ok", ("value", lines.Values.Sum(line => line[1]))));
        node.On("lines", message =>
        {
            foreach (var (name, line) in message["lines"].Deserialize<Dictionary<string, long[]>>()!)
            {
                if (!lines.TryGetValue(name, out var known) || known[0] < line[0])
                    lines[name] = line;
            }

            return Say("lines_ok");
        });
        node.Started += () => _ = ShareAsync();

        async Task ShareAsync()
        {
            while (true)
            {
                await Task.Delay(100);
                foreach (var other in node.Others)
                    _ = node.AskAsync(other, Say("lines", ("lines", lines)));
            }
        }
    }
}
