using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorDist.Node.Configuration;

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(Endpoints))]
internal sealed partial class EndpointsJson : JsonSerializerContext;
