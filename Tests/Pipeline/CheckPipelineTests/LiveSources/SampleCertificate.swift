/// Self-signed certificates whose keys were discarded. All but `nameless` name 10.0.0.100 and 10.0.0.1,
/// and `valid` also names 10.0.0.2 and 10.0.0.3.
enum SampleCertificate {
  /// The time of the check, five days after `expired` ended and five before `expiring` does.
  static let now = 1_885_132_707

  static let valid = """
    -----BEGIN CERTIFICATE-----
    MIIBHzCB0qADAgECAhRt9JG29Xl76YcTdneuvEw7fUEriTAFBgMrZXAwDDEKMAgG
    A1UEAwwBdDAgFw0yNzAxMDUxMDQ3MTFaGA8yMTI1MDczMDEwNDcxMVowDDEKMAgG
    A1UEAwwBdDAqMAUGAytlcAMhAJcvnkFO0FTZSPHiey4HTR70vEx2UU9kez4RZhGz
    WTDto0QwQjAhBgNVHREEGjAYhwQKAABkhwQKAAABhwQKAAAChwQKAAADMB0GA1Ud
    DgQWBBTHFgQcJ0gqHJ6DSNBOxzUrownyvjAFBgMrZXADQQCI41GabD5F8Z5lHs18
    VjEvc1GJ//Ej124KIRTqzukNKdETqAWiHtBoDS5hSxnMOEMLQ1OdfXWVyjSFC8UF
    8FwI
    -----END CERTIFICATE-----

    """

  static let nameless = """
    -----BEGIN CERTIFICATE-----
    MIIBDTCBwKADAgECAhQU/wwMWROL1rLbjSH4wN9aSviNgzAFBgMrZXAwDDEKMAgG
    A1UEAwwBdDAgFw0yNjEyMjYxNTU4MjdaGA8yMTI1MDcyMDE1NTgyN1owDDEKMAgG
    A1UEAwwBdDAqMAUGAytlcAMhALIIgVSNn3m1fZgrUZgEIhV7lpYLadzNVldag0bD
    fcXAozIwMDAPBgNVHREECDAGhwQKYAABMB0GA1UdDgQWBBQWG6ZKdYryRwQglAUa
    Q7TyLr55UDAFBgMrZXADQQDMS+1jXyHTYzVlnczqsqXhQa+kBS0XyGxKxYGs1YYr
    cvTGWhB6f1m574P44vjj7MWxVJXOBKsUcE5jNWAsMe8F
    -----END CERTIFICATE-----

    """

  static let expired = """
    -----BEGIN CERTIFICATE-----
    MIIBETCBxKADAgECAhQsdZ+2iftbtsF3X9FgJiNl0UoPPzAFBgMrZXAwDDEKMAgG
    A1UEAwwBdDAeFw0yNjEyMjYxNTU4MjdaFw0yOTA5MjExNTU4MjdaMAwxCjAIBgNV
    BAMMAXQwKjAFBgMrZXADIQAEUvLPFv5fGCgO9P9DrxyX6soOI4IWYtWSjuSWuzIY
    cqM4MDYwFQYDVR0RBA4wDIcECgAAZIcECgAAATAdBgNVHQ4EFgQUyomrgP3EAv1u
    PAr2UuyD9u8WmCQwBQYDK2VwA0EAIiv4a3OvqrgVu32zjNUiDOzTLCmz9fQoT3pD
    Dhz6vBTvUSjgXT8njlCpBBLWG4X/r6LIrdNX5c/FgroFHAWmCg==
    -----END CERTIFICATE-----

    """

  static let expiring = """
    -----BEGIN CERTIFICATE-----
    MIIBETCBxKADAgECAhQacazJx1ZCk5SclYb4g9DpuOoUCzAFBgMrZXAwDDEKMAgG
    A1UEAwwBdDAeFw0yNjEyMjYxNTU4MjdaFw0yOTEwMDExNTU4MjdaMAwxCjAIBgNV
    BAMMAXQwKjAFBgMrZXADIQDmyd6Y04ZJPvTfnjiW9jQverEO5AcP3RHfy57BR1Fz
    NaM4MDYwFQYDVR0RBA4wDIcECgAAZIcECgAAATAdBgNVHQ4EFgQUBfEY1aEuCnbx
    hhelwWCMY2ky09QwBQYDK2VwA0EAPUboIa66vZas3ob2IZNibrzIhr14QO7dRfxa
    CeZX4iNt7iOVAWue8wefNmi0AotTyeBtXvtHIpw1WTxXT19vBg==
    -----END CERTIFICATE-----

    """
}
