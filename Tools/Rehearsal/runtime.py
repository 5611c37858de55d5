"""A stand-in for the container runtime, with the answers that kubeadm's preflight checks need.

The field numbers are those of k8s.io/cri-api, pkg/apis/runtime/v1/api.proto.
"""

from concurrent.futures import ThreadPoolExecutor
from functools import cache

from sandbox import WORK


def field(number: int, value: bytes | int) -> bytes:
    """Encodes one protobuf field. Integers and lengths must be below 128."""
    return bytes([number << 3, value]) if isinstance(value, int) else bytes([number << 3 | 2, len(value)]) + value


ANSWERS = {
    "RuntimeService": {
        "Version": b"".join(field(number, b"v1") for number in (1, 2, 3, 4)),
        "Status": field(1, b"".join(
            field(1, field(1, condition) + field(2, 1)) for condition in (b"RuntimeReady", b"NetworkReady"))),
        "RuntimeConfig": b"",
        "ListPodSandbox": b"",
    },
    # Every image is present.
    "ImageService": {"ImageFsInfo": b"", "ImageStatus": field(1, field(1, b"image") + field(4, 1))},
}


@cache
def serve() -> object:
    """Serves every machine of a scenario, because they share /run. The cache keeps the server alive."""
    # Only the kubeadm scenarios need this package.
    import grpc  # type: ignore

    server = grpc.server(ThreadPoolExecutor(1), handlers=[
        grpc.method_handlers_generic_handler(f"runtime.v1.{service}", {
            name: grpc.unary_unary_rpc_method_handler(lambda *_, answer=answer: answer)
            for name, answer in methods.items()})
        for service, methods in ANSWERS.items()])
    (WORK / "containerd").mkdir()
    server.add_insecure_port(f"unix:{WORK}/containerd/containerd.sock")
    server.start()
    return server
