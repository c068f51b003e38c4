using System.Text.Json.Nodes;
using static Learn.Node;

namespace Learn;

/// <summary>Exercise 6: a key-value store that behaves as if there were one copy.</summary>
public static class Register
{
    public static void Do(Node node)
    {
        var values = new Dictionary<string, JsonNode?>();
        node.On("read", message => Say("read_ok", ("value", Find(message))));
        node.On("write", message =>
        {
            Store(message, message["value"]);
            return Say("write_ok");
        });
        node.On("cas", message =>
        {
            if (!JsonNode.DeepEquals(Find(message), message["from"]))
                throw new Refused(Refused.OtherValue, "the key has a different value");
            Store(message, message["to"]);
            return Say("cas_ok");
        });
        node.On("store", message =>
        {
            values[Key(message)] = message["value"];
            return Say("store_ok");
        });

        JsonNode? Find(JsonObject message) =>
            values.TryGetValue(Key(message), out var value) ? value : throw new Refused(Refused.NoSuchKey, "the key does not exist");

        void Store(JsonObject message, JsonNode? value)
        {
            values[Key(message)] = value;
            foreach (var other in node.Others)
                _ = node.AskAsync(other, Say("store", ("key", message["key"]), ("value", value)));
        }

        static string Key(JsonObject message) => message["key"]!.ToJsonString();
    }
}
