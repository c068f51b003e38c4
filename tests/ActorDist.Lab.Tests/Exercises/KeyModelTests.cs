using ActorDist.Course.Exercises;
using Xunit;

namespace ActorDist.Lab.Tests.Exercises;

public sealed class KeyModelTests
{
    [Theory]
    [InlineData("sushi tacos", null)]
    [InlineData("ramen tacos", null)]
    [InlineData("sushi", "It lacks tacos")]
    [InlineData("pizza tacos", "It lacks sushi")]
    [InlineData("", "returned nothing. It lacks")]
    [InlineData("pizza sushi tacos", "sushi has replaced pizza")]
    [InlineData("ramen sushi tacos", "ramen has replaced sushi")]
    [InlineData("sushi tacos tacos", "written only once")]
    [InlineData("soup sushi tacos", "no client wrote soup")]
    public void A_read_has_the_values_that_no_write_has_replaced_and_may_have_an_unanswered_one(string read, string? violation)
    {
        var model = new KeyModel();
        model.Write("pizza", read: [], isAcknowledged: true);
        model.Write("tacos", read: [], isAcknowledged: true);
        model.Write("sushi", read: ["pizza"], isAcknowledged: true);
        model.Write("ramen", read: ["sushi"], isAcknowledged: false);

        var found = model.Check(read.Split(' ', StringSplitOptions.RemoveEmptyEntries));

        if (violation is null)
            Assert.Null(found);
        else
            Assert.Contains(violation, found, StringComparison.Ordinal);
    }
}
