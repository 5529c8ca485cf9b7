#include <sqlite3.h>

// Makes a misspelt name in double quotes an error. SQLite would otherwise read it as a string.
// Swift cannot call `sqlite3_db_config`, which is variadic.
static inline int esep_refuse_double_quoted_strings(sqlite3 *connection) {
    int code = sqlite3_db_config(connection, SQLITE_DBCONFIG_DQS_DML, 0, (int *)0);
    return code != SQLITE_OK ? code : sqlite3_db_config(connection, SQLITE_DBCONFIG_DQS_DDL, 0, (int *)0);
}
