using System.Text.Json.Nodes;
using static Learn.Node;

namespace Learn;

/// <summary>Exercise 7: transactions that read lists and add to them, as if one happened after the other.</summary>
public static class Transactions
{
    private const string Everything = "everything";

    public static void Do(Node node)
    {
        // A step is ["r", key, null] or ["append", key, value]; the answer has the list that was read in place of null.
        node.On("txn", async message =>
        {
            while (true)
            {
                // All lists are stored as one value. If another transaction changed it, the compare-and-swap fails and this one retries.
                var before = await ReadAsync();
                var after = (JsonObject)(before?.DeepClone() ?? new JsonObject());
                var done = new JsonArray([.. message["txn"]!.AsArray().Select(step => DoStep(after, step!))]);
                try
                {
                    await node.AskAsync("lin-kv", Say("cas", ("key", Everything), ("from", before), ("to", after), ("create_if_not_exists", true)));
                    return Say("txn_ok", ("txn", done));
                }
                catch (Refused refused) when (refused.Code == Refused.OtherValue)
                {
                }
            }
        });

        async Task<JsonNode?> ReadAsync()
        {
            try
            {
                return (await node.AskAsync("lin-kv", Say("read", ("key", Everything))))["value"];
            }
            catch (Refused refused) when (refused.Code == Refused.NoSuchKey)
            {
                return null;
            }
        }
    }

    private static JsonArray DoStep(JsonObject lists, JsonNode step)
    {
        var (what, key, value) = ((string)step[0]!, step[1]!, step[2]);
        var name = key.ToJsonString();
        if (what == "append")
        {
            lists[name] ??= new JsonArray();
            lists[name]!.AsArray().Add(value?.DeepClone());
        }

        return new JsonArray(what, key.DeepClone(), (what == "r" ? lists[name] : value)?.DeepClone());
    }
}
