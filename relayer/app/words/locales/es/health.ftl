# Health checks, for the host. `checkup-NAME` is the title of the check NAME.

## Clock

checkup-clock = Reloj
clock-right = Fecha y hora: { $now }.
clock-jumped = El reloj de este ordenador ha dado un salto y marca el { $now }. El sitio está en pausa desde el { $last }, para que ninguna votación termine a destiempo.
clock-long-gap = El reloj de este ordenador marca el { $now }, más de un día después de la última vez que funcionó el sitio ({ $last }), y ningún servidor de hora lo confirma. El sitio está en pausa, para que ninguna votación termine a destiempo.
clock-paused-remedy = Si la hora está mal, corrígela y el sitio continuará solo. Si está bien, confírmala en la página de administración o ejecuta `folkmoot site confirm-clock`.
clock-ahead = Los registros del sitio van por delante del reloj de este ordenador: llegan hasta el { $last } y el reloj marca el { $now }. Hasta entonces no vence ningún plazo.
clock-ahead-remedy = Si la hora del ordenador está mal, corrígela. Si no, ejecuta `folkmoot site clock`, que busca una copia de seguridad anterior al salto e indica qué se pierde al restaurarla.
clock-catching-up = El sitio está atendiendo los plazos que vencieron mientras estuvo fuera de servicio.
clock-catching-up-remedy = Espera un minuto. Si tarda más, lee el registro del sitio.

## Mail

checkup-mail = Correo
outbox-off = Este sitio no envía correo.
outbox-nothing-sent = No se ha enviado nada desde que arrancó el sitio.
outbox-last-sent = Funciona. Último mensaje enviado: { $at }.
outbox-unreachable = No se puede conectar con el servidor de correo.
outbox-no-encryption = El servidor de correo no ofrece cifrado, o su certificado no es válido. En una red de confianza, puedes desactivar el cifrado en los ajustes de correo, o añadir ?tls=none a mail_server.
outbox-password = El servidor de correo ha rechazado la contraseña o el nombre de usuario.
outbox-sender = El servidor de correo ha rechazado la dirección del remitente.
outbox-rate-limit = El servidor de correo limita la velocidad de envío de este sitio.
outbox-daily-quota = La cuenta de correo ha alcanzado su límite diario.
outbox-pace = El sitio ha alcanzado el límite de envío que ha fijado quien lo administra.
outbox-notices-first = Los recordatorios y los avisos de seguridad salen primero.
outbox-message-refused = El servidor de correo ha rechazado este mensaje.
outbox-delayed = En este momento el correo va con retraso.
outbox-detail = Detalles: { $detail }.
outbox-since = Empezó: { $since }. Detalles: { $detail }.
outbox-refusing = { $count ->
        [one] El servidor de correo ha rechazado el último mensaje. Detalles: { $detail }.
       *[other] El servidor de correo ha rechazado los últimos { $count } mensajes. Detalles: { $detail }.
    }
outbox-unsent = { $count ->
        [one] El servidor de correo no ha aceptado el correo para { $count } destinatario. Detalles: { $detail }.
       *[other] El servidor de correo no ha aceptado el correo para { $count } destinatarios. Detalles: { $detail }.
    }
outbox-waiting = { $count ->
        [one] Hay { $count } mensaje en espera.
       *[other] Hay { $count } mensajes en espera.
    }
outbox-remedy-fault = Revisa los ajustes de correo, en la página del sitio o con: folkmoot site mail set. Después, el correo en espera saldrá solo.
outbox-remedy-limit = El correo en espera saldrá solo cuando pase el límite. Para enviar más, pide a tu proveedor de correo que lo aumente.
outbox-remedy-refusing = Envía un mensaje de prueba y pregunta a tu proveedor de correo si esta cuenta puede enviar desde la dirección del sitio.
page-host-mail = Correo
host-mail-settings = Ajustes
submit-mail-settings = Comprobar y guardar
mail-settings-saved = El servidor de correo ha aceptado estos ajustes. Están guardados y en uso. Ahora envía un mensaje de prueba, porque algunos servidores solo rechazan los mensajes reales.
mail-test-heading = Enviar un mensaje de prueba
submit-test-mail = Enviar
mail-test-sent = El servidor de correo ha aceptado un mensaje para { $address }. Comprueba que llega y que no se marca como spam.
mail-test-subject = Un mensaje de prueba de Folkmoot
mail-test-body = Los ajustes de correo de este sitio funcionan:

## Databases

checkup-databases = Bases de datos y disco
stored-intact = No hay archivos perdidos ni dañados.
stored-intact-with-room = No hay archivos perdidos ni dañados. Espacio libre: { $free }.
stored-missing = { $place } falta o está vacío.
stored-damaged = { $place } está dañado ({ $detail }).
stored-foreign = { $place } no es el que este sitio usó por última vez ni con el que se restauró.
stored-older = { $place } es una copia anterior, y le faltan datos que este sitio ha guardado.
stored-no-postgres = Los datos de { $place } están en PostgreSQL, pero ningún ajuste indica esa base de datos.
stored-unreadable = No se puede leer { $place } ({ $detail }).
stored-remedy-chain = Detén el sitio y restaura una copia de seguridad con `folkmoot restore`. No hay otra forma de recuperar la cadena.
stored-remedy-pages = Detén el sitio y restaura una copia de seguridad con `folkmoot restore`. Solo si no tienes ninguna, ejecuta `folkmoot site rebuild pages`, que da por perdidos los nombres, los textos privados y los comentarios.
stored-remedy-commons = Detén el sitio y restaura una copia de seguridad con `folkmoot restore`. Solo si no tienes ninguna, ejecuta `folkmoot site rebuild commons`, que da por perdidos los recursos compartidos.
stored-remedy-settings = Corrige site.toml, o sácalo de una copia de seguridad con `tar -xzf COPIA site.toml`. Si no tienes ninguna, ejecuta `folkmoot site rebuild settings`.
stored-remedy-keys = Saca las claves de una copia de seguridad con `tar -xzf COPIA keys`. Si se han perdido las claves o su contraseña, ejecuta `folkmoot site rebuild keys`.
stored-remedy-relayer = Detén el sitio y ejecuta `folkmoot site rebuild relayer`. No necesitas una copia de seguridad: solo se pierden los recibos y los votos en espera.
stored-remedy-journal = Detén el sitio y ejecuta `folkmoot site rebuild journal`. No necesitas una copia de seguridad, y no se pierde nada.
stored-remedy-postgres = Comprueba que `postgres` en relay.toml, o FOLKMOOT_POSTGRES, indica la base de datos actual de este sitio.
stored-remedy-unreadable = Comprueba que queda espacio en el disco, que el usuario del sitio puede escribir en él y que el servidor de bases de datos, si lo hay, está en marcha.
stored-remedy-disk = Libera espacio. Nadie puede votar ni comentar mientras el disco esté lleno.

## Registers

checkup-registers = Grupos privados
registers-complete = Ningún grupo privado ha perdido sus nombres y textos.
registers-missing = Este sitio no tiene los nombres ni los textos privados de { $groups }. Solo sus miembros pueden ver estos grupos.
registers-missing-remedy = Restaura una copia de seguridad, o pide a cada grupo que importe su archivo.

## Links with other sites

checkup-links = Enlace con otro sitio
link-health-offered = La conexión { $link } con { $site } espera el acuerdo de los dos grupos.
link-health-linked = Conexión { $link } con { $site }.
link-health-ended = La conexión { $link } con { $site } ha terminado.
link-health-heard = Último contacto: { $at }.
link-health-never-heard = Todavía no hay noticias del otro sitio.
link-health-waiting =
    { $count ->
        [one] Hay 1 mensaje en espera desde { $since }.
       *[other] Hay { $count } mensajes en espera, el más antiguo desde { $since }.
    }
link-health-off = Las conexiones con otros sitios están desactivadas.
link-health-blocked = Ese sitio está bloqueado.
link-health-unreachable = Ninguno de los dos sitios llega al otro: { $detail }.
link-health-refused = El otro sitio rechaza los mensajes de este sitio: { $detail }.
link-health-partner-remedy = Este sitio sigue intentándolo y no se pierde ningún mensaje. Si continúa, habla con quien administra el otro sitio. Otros sitios, en la página de administración, indica los grupos de la conexión.
link-health-own-conflict = El otro sitio tiene mensajes de este sitio que este sitio no conoce. Este sitio ha vuelto a un estado anterior, o está funcionando dos veces.
link-health-own-conflict-remedy = Asegúrate de que solo funciona una copia de este sitio. Después inicia una nueva época en Otros sitios, en la página de administración, o ejecuta `folkmoot site links new-epoch { $link } --key relayer`.
link-health-partner-conflict = El otro sitio ha enviado mensajes que se contradicen, así que la conexión se ha detenido.
link-health-partner-conflict-remedy = Pide a quien administra el otro sitio que inicie una nueva época para la conexión.
link-health-no-key = Un mensaje necesita la firma de { $accounts }, y este sitio no tiene la clave.
link-health-no-key-remedy = Inicia el sitio con una de esas claves, por ejemplo la de repuesto, hasta que el mensaje esté firmado.
link-health-local = Este sitio no puede hacer su parte: { $detail }.
link-health-local-remedy = Corrige la causa. El sitio lo vuelve a intentar por sí solo.
link-health-skew = Los relojes de los dos sitios difieren en { $difference }.
link-health-skew-remedy = Corrige el reloj de este ordenador, o avisa a quien administra el otro sitio. Cada sitio decide los plazos con su propio reloj.

## Backups

checkup-partner-votes = Votos de los grupos socios
partner-votes-agree = Ningún voto de otro sitio ha fallado la comprobación en los últimos 30 días.
partner-votes-differ =
    { $count ->
        [one] Un voto de otro sitio ha fallado la comprobación.
       *[other] { $count } votos de otros sitios han fallado la comprobación.
    } Propuesta { $proposal } con { $site }: { $reason }
partner-votes-remedy = Avisa a los grupos afectados y pregunta a quien administra el otro sitio. `folkmoot verify` comprueba un voto descargado de la página de la propuesta.

checkup-address = Dirección
address-pending = Ninguna petición ha llegado al sitio por su nueva dirección, { $url }. Los miembros siguen usando la actual.
address-remedy-pending = Haz que tu proxy sirva también ese nombre, y ábrelo en un navegador. Para corregir el nombre o anular el cambio, indica la dirección correcta: folkmoot site address URL
address-unreached = Desde que se restauró el sitio, no le ha llegado ninguna petición por { $urls }.
address-remedy-unreached = Haz que tu proxy sirva cada uno de esos nombres y transmita la cabecera Host, y ábrelo en un navegador. Si el sitio tiene un nombre nuevo, ejecuta: folkmoot site address URL

checkup-backups = Copias de seguridad
backups-off = Las copias diarias están desactivadas.
backups-under-way = Se está haciendo o comprobando la copia de hoy.
backups-last = Última copia: { $time }, { $size }. Se volvió a leer para comprobarla.
backups-failed = La copia de hoy ha fallado: { $detail }
backups-failed-remedy = Corrige la causa. El sitio lo intenta de nuevo cada hora, y mientras tanto conserva las copias anteriores.
problem-backup-not-made = No se ha hecho la copia de seguridad.

## Off-site copies

checkup-offsite = Copia externa
offsite-no-groups = El sitio aún no tiene ningún grupo, así que no hay nada que copiar.
offsite-no-code = No tienes un código de restauración, así que ninguna copia puede salir de este servidor. Si se pierde el servidor, se pierde todo lo que contiene.
offsite-remedy-no-code = Elige «Guardar un código de restauración» en la página de tu sitio. Si no puedes abrirla, ejecuta: folkmoot site host-link
offsite-code-not-held = El sitio se ha restaurado o lo gestiona otra persona, así que puede que no tengas el código que abre sus copias.
offsite-remedy-code-not-held = Elige «Comprobar mi código» en la página de tu sitio. Si no tienes el código, sustitúyelo.
offsite-none = Todavía no ha salido de este servidor ninguna copia completa para tu código de restauración.
offsite-last = La última copia completa salió de este servidor el { $time }.
offsite-unchanged = No ha cambiado nada desde entonces.
offsite-under-way = Te estamos enviando por correo la copia de esta semana.
offsite-remedy-no-mail = Descarga una copia completa de la página de tu sitio cada semana. Para recibirla por correo, activa allí los avisos por correo.
offsite-remedy-without-files = A la copia que recibiste por correo le faltan los archivos adjuntos, porque ocupaba demasiado con ellos. Descarga una copia completa de la página de tu sitio cada semana.
offsite-remedy-too-large = El sitio es demasiado grande para enviarlo por correo, porque una copia ocupa más de 10 MB. Descarga una copia completa de la página de tu sitio cada semana.
offsite-remedy-not-sent = No se ha podido enviar por correo la copia de esta semana. Descarga una copia completa de la página de tu sitio.
