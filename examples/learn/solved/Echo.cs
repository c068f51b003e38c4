using static Learn.Node;

namespace Learn;

/// <summary>Exercise 1: echo each request.</summary>
public static class Echo
{
    public static void Do(Node node) =>
        node.On("echo", message => Say("echo_ok", ("echo", message["echo"])));
}
