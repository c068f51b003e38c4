using static Learn.Node;

namespace Learn;

/// <summary>Exercise 2: generate globally unique IDs.</summary>
public static class UniqueIds
{
    public static void Do(Node node)
    {
        // The node's name and a counter are not enough, because the counter restarts at 0 after a crash.
        var life = Guid.NewGuid();
        var next = 0;
        node.On("generate", _ => Say("generate_ok", ("id", $"{life}-{next++}")));
    }
}
