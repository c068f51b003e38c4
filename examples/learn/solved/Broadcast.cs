using static Learn.Node;

namespace Learn;

/// <summary>Exercise 3: a message sent to one node eventually reaches every node.</summary>
public static class Broadcast
{
    public static void Do(Node node)
    {
        var known = new HashSet<long>();
        node.On("topology", _ => Say("topology_ok"));
        node.On("read", _ => Say("read_ok", ("messages", known)));
        node.On("broadcast", message =>
        {
            var news = (long)message["message"]!;
            known.Add(news);
            foreach (var other in node.Others)
                _ = TellAsync(other, news);
            return Say("broadcast_ok");
        });
        node.On("news", message =>
        {
            known.Add((long)message["message"]!);
            return Say("news_ok");
        });

        // After a timeout the peer may or may not have the message. Duplicates are harmless, so retry.
        async Task TellAsync(string other, long news)
        {
            for (var isHeard = false; !isHeard;)
            {
                try
                {
                    await node.AskAsync(other, Say("news", ("message", news)));
                    isHeard = true;
                }
                catch (Refused)
                {
                }
            }
        }
    }
}
