using ActorDist.Core.StateMachines.Encoding;
using Xunit;

namespace ActorDist.Core.Tests.StateMachines;

public sealed class AddedFieldsTests
{
    [Fact]
    public void NoFields_TakeNoBytes() => Assert.Equal("", Write(Read("")));

    [Fact]
    public void AFieldOfANewerVersion_SurvivesAChange() =>
        Assert.Equal("0101FF7002AABB", Write(Read("7002AABB").With(AddedField.FormerNames, new byte[] { 0xFF })));

    [Theory]
    [InlineData("00")]
    [InlineData("01")]
    [InlineData("0102AA")]
    [InlineData("01000100")]
    [InlineData("02000100")]
    public void MalformedFields_AreRejected(string hex) => Assert.Throws<FormatException>(() => Read(hex));

    private static AddedFields Read(string hex)
    {
        var bytes = Convert.FromHexString(hex);
        var reader = new SpanReader(bytes);
        var fields = AddedFields.Read(ref reader, bytes);
        reader.End("test");
        return fields;
    }

    private static string Write(AddedFields fields)
    {
        var bytes = new byte[16];
        var writer = new SpanWriter(bytes);
        fields.WriteTo(ref writer);
        return Convert.ToHexString(bytes, 0, writer.Length);
    }
}
