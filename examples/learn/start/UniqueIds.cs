using static Learn.Node;

namespace Learn;

/// <summary>Exercise 2: generate globally unique IDs.</summary>
public static class UniqueIds
{
    public static void Do(Node node)
    {
        var next = 0;
        node.On("generate", _ => Say("generate_ok", ("id", next++)));
    }
}
