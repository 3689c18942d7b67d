//! Makes a statically linked binary resolve hosts through `/etc/hosts` and then DNS. By default its glibc would follow
//! `/etc/nsswitch.conf` and load modules of the machine's glibc, which may be a different version and crash.

/// Call this first, while there is only one thread. A dynamically linked binary keeps the machine's settings.
pub(crate) fn set_up() {
    #[cfg(target_env = "gnu")]
    #[expect(unsafe_code, reason = "no crate wraps this function of glibc")]
    if cfg!(target_feature = "crt-static") {
        unsafe extern "C" {
            fn __nss_configure_lookup(database: *const libc::c_char, services: *const libc::c_char) -> libc::c_int;
        }
        // SAFETY: declared as in <nss.h>; both strings are NUL-terminated and static. The call fails only for an
        // unknown database or without memory. Both services are part of glibc itself since 2.34.
        unsafe { __nss_configure_lookup(c"hosts".as_ptr(), c"files dns".as_ptr()) };
    }
}
